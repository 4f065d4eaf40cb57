import { shell } from '../advised-command.js'
import type { ClusterNaming } from '../cluster/status/diagnosis.js'

export const withCommas = (number: number): string => number.toLocaleString('en-US')

/** Formats milliseconds with few digits: "0.2 ms", "128 ms". */
export const shortMs = (ms: number): string => `${Number(ms.toFixed(ms < 10 ? 1 : 0))} ms`

export const cliCommand = (
  { clusterName }: ClusterNaming,
  subcommand: string,
  args: readonly string[],
): string => shell`etcd-deploy ${subcommand} ${clusterName === undefined ? args : [clusterName, ...args]}`
