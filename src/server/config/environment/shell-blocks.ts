/** Follows the blocks and functions of a shell script, to find the statements that run in any case. */

const opening = new Set(['if', 'while', 'until', '{'])
/** After these come names or patterns, not a command. */
const openingWithNames = new Set(['for', 'case', 'select'])
const closing = new Set(['fi', 'done', 'esac', '}'])
const between = new Set(['then', 'else', 'elif', 'do', '!', 'time'])

interface Block {
  readonly isSubshell: boolean
  readonly isInFunction: boolean
}

export class ShellBlocks {
  private readonly open: Block[] = []
  /** Whether a function was named, so that its body comes next. */
  private isNamed = false
  private mayHaveEnded = false

  /** Reads the next statement. @returns whether it runs in any case, and in the shell itself */
  enter(words: readonly string[], isConditional: boolean): boolean {
    let isCertain = this.open.length === 0 && !isConditional && !this.mayHaveEnded
    let isCommand = true
    for (const [at, word] of words.entries()) {
      const isFunction = word === '(' && words[at + 1] === ')'
      if (isFunction || (isCommand && word === 'function')) {
        this.isNamed = true
        isCertain = isCommand = false
      } else if (word === ')') {
        // It also ends a pattern of `case`.
        if (this.open.at(-1)?.isSubshell === true) this.open.pop()
        isCommand = true
      } else if (this.opens(word, isCommand)) {
        const isInFunction = this.isNamed || this.open.at(-1)?.isInFunction === true
        this.open.push({ isSubshell: word === '(', isInFunction })
        this.isNamed = isCertain = false
        isCommand = !openingWithNames.has(word)
      } else if (isCommand && closing.has(word)) {
        this.open.pop()
        isCertain = false
      } else if (isCommand && !between.has(word)) {
        this.run(word, isCertain)
        isCommand = false
      }
    }
    return isCertain
  }

  private opens(word: string, isCommand: boolean): boolean {
    return word === '(' || ((isCommand || this.isNamed) && (opening.has(word) || openingWithNames.has(word)))
  }

  /** After `return` the rest of a script doesn't run. After `exit` under a condition it does, or no server starts. */
  private run(command: string, isCertain: boolean): void {
    if (this.open.at(-1)?.isInFunction === true) return
    if (command === 'return' || (command === 'exit' && isCertain)) this.mayHaveEnded = true
  }
}
