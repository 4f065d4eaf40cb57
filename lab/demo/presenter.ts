import { run, type RunResult } from '../runner.js'
import { logFormatter } from './log.js'

interface ActionStep {
  /** Titles of the log groups to show. None by default. */
  readonly expand?: RegExp
  /** Names of the outputs to show. */
  readonly outputs?: readonly string[]
  /** The expected exit code. 0 by default. */
  readonly exitCode?: number
}

/** Prints the demo as numbered steps. */
export class Presenter {
  private steps = 0
  private hasHiddenWarnings = false

  constructor(private readonly isVerbose: boolean) {}

  step(title: string): void {
    console.log(`\n${++this.steps}. ${title}`)
  }

  print(...lines: readonly string[]): void {
    for (const line of lines) console.log(`   ${line}`)
  }

  /** Runs the built action as a workflow step would, and returns its outputs. Throws on an unexpected exit code. */
  async action(
    inputs: Readonly<Record<string, string>>,
    { expand = /^$/, outputs = [], exitCode = 0 }: ActionStep,
  ): Promise<RunResult['outputs']> {
    const format = logFormatter(this.isVerbose ? 'all' : expand)
    const result = await run(inputs, { onText: (text) => this.print(...format(text)) })
    if (result.exitCode !== exitCode) {
      const log = this.isVerbose ? [] : ['Full log:', ...logFormatter('all')(result.log)]
      const what = `The action exited with ${result.exitCode ?? result.signal} instead of ${exitCode}.`
      throw new Error([what, ...log].join('\n'))
    }
    this.hasHiddenWarnings ||= !this.isVerbose && result.warnings.length > 0
    this.print(...outputs.map((name) => `outputs.${name}: ${result.outputs[name]}`))
    return result.outputs
  }

  finish(...lines: readonly string[]): void {
    const warnings = this.hasHiddenWarnings ? ' and its warnings' : ''
    const hint = this.isVerbose ? '' : ` Add --verbose to see the action's full log${warnings}.`
    console.log([`\nFinished in ${Math.round(process.uptime())} s.${hint}`, ...lines].join('\n'))
  }
}
