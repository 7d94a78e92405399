/** Follows the blocks and functions of a shell script, to find its commands and tell which of them run in any case. */

const opening = new Set(['if', 'while', 'until', '{'])
/** After these come names or patterns, not a command. */
const openingWithNames = new Set(['for', 'case', 'select'])
const closing = new Set(['fi', 'done', 'esac', '}'])
const between = new Set(['then', 'else', 'elif', 'do', '!', 'time', 'builtin', 'command'])

interface Block {
  readonly isSubshell: boolean
  readonly isInFunction: boolean
}

interface EnteredStatement {
  /** Whether it runs in any case, and in the shell itself. */
  readonly isCertain: boolean
  /** The positions of the words that name commands. */
  readonly commands: readonly number[]
}

export class ShellBlocks {
  private readonly open: Block[] = []
  /** Whether a function was named, so that its body comes next. */
  private isNamed = false
  private mayHaveEnded = false

  /** Reads the next statement. */
  enter(words: readonly string[], isConditional: boolean): EnteredStatement {
    const commands: number[] = []
    let isCertain = this.open.length === 0 && !isConditional && !this.mayHaveEnded
    // Whether the next word is in a command's position, where keywords count.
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
      } else if (isCommand && !between.has(word) && !/^\w+\+?=/.test(word)) {
        commands.push(at)
        this.run(word, isCertain)
        isCommand = false
      }
    }
    return { isCertain, commands }
  }

  private opens(word: string, isCommand: boolean): boolean {
    return word === '(' || ((isCommand || this.isNamed) && (opening.has(word) || openingWithNames.has(word)))
  }

  /** Any `return` makes the rest uncertain. A conditional `exit` doesn't: if it is taken, no server starts at all. */
  private run(command: string, isCertain: boolean): void {
    if (this.open.at(-1)?.isInFunction === true) return
    if (command === 'return' || (command === 'exit' && isCertain)) this.mayHaveEnded = true
  }
}
