// The bundler puts the planner into files of its own, which a health check does not load. A static import
// from the code that loads it would undo that.

export const loadDeploy = () => import(/* webpackChunkName: "planner" */ './deploy/deploy.js')
