// A plugin for typedoc: it lists a function's errors together, links rule ids, and limits which modules need comments.
import { readFileSync } from 'node:fs'
import { CommentTag } from 'typedoc'
import { ErrorCode } from '../dist/spec/vocabulary/index.js'
import { linkIds } from '../dist/src/site/render-markdown.js'

const { rules } = JSON.parse(readFileSync(new URL('../dist/spec-index.json', import.meta.url), 'utf8'))
const rulePages = new Map(rules.map(({ id, subsystem }) => [id, `${subsystem}.html`]))
const clientCodes = new Set([...Object.keys(ErrorCode), 'TooManyEphemerals'])
const needsComments = /^zoospec\/(client|server|variant|model|conform)\./

export function load(application) {
  application.converter.on('end', ({ project }) => {
    for (const each of Object.values(project.reflections)) {
      if (each.comment?.getTag('@throws')) listErrors(each.comment, project)
      if (each.name === '__namedParameters') each.name = parameterName(each.type)
    }
    limitValidation(application.logger)
  })
  application.renderer.on('endPage', (page) => {
    const site = '../'.repeat(page.url.split('/').length)
    const linkOf = (id) => (rulePages.has(id) ? `${site}${rulePages.get(id)}#${id}` : undefined)
    page.contents = page.contents.replace(/<body[^]*/, (body) => linkIds(body, { linkOf }))
  })
}

/** A destructured parameter has no name, so it gets that of its type. */
const parameterName = (type) =>
  type.package === 'zoospec' ? type.name.replace(/^./, (first) => first.toLowerCase()) : 'fields'

const plain = (text) => ({ kind: 'text', text })

/** Each `@throws` begins with a class, or with a code of ZooKeeperError. typedoc would repeat the heading for each. */
function listErrors(comment, project) {
  const mention = (name) => {
    const target = project.children.map((module) => module.getChildByName([name])).find(Boolean)
    return target ? { kind: 'inline-tag', tag: '@link', text: name, target } : plain(`\`${name}\``)
  }
  const items = comment.getTags('@throws').flatMap(({ content: [first, ...rest] }) => {
    const [, name, condition] = /^(\S*)([^]*)/.exec(first.text)
    const error = clientCodes.has(name) ? [mention('ZooKeeperError'), plain(` \`${name}\``)] : [mention(name)]
    return [plain('- '), ...error, plain(condition), ...rest, plain('\n')]
  })
  comment.removeTags('@throws')
  comment.blockTags.unshift(new CommentTag('@throws', items))
}

/** typedoc can limit `validation.notDocumented` to packages, but not to modules. */
function limitValidation(logger) {
  const warn = logger.validationWarning.bind(logger)
  logger.validationWarning = (message, ...place) => {
    if (needsComments.test(message) || !message.includes('does not have any documentation'))
      warn(message, ...place)
  }
}
