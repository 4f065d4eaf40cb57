/** Returns the milliseconds that the processor spends on some work. Unlike the clock's, they do not grow on a busy machine. */
export const processorMs = (work: () => unknown): number => {
  const began = process.cpuUsage()
  work()
  const { user, system } = process.cpuUsage(began)
  return (user + system) / 1000
}
