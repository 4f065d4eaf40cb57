// The bundler puts the executors into separate files, which neither a health check nor a deploy with nothing
// to change loads. The deploy loop calls this loader, so it cannot be in lazy.ts, which loads that loop.

export const loadExecutors = () => import(/* webpackChunkName: "executors" */ './executors.js')
