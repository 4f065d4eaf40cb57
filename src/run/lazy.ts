// The bundler puts these modules into files of their own. A health check loads neither, and a deploy with
// nothing to change loads only the first. A static import from the code that loads them would undo that.

export const loadDeploy = () => import(/* webpackChunkName: "planner" */ './deploy/deploy.js')

export const loadExecutors = () => import(/* webpackChunkName: "executors" */ './executors.js')
