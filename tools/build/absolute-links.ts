/** A registry shows a package's README without the other files, so its links and pictures must point to the repository. */

/** The web address of package.json's `repository`; undefined if it has none. */
export function findWebAddress(
  repository: string | { readonly url?: string } | undefined,
): string | undefined {
  const written = typeof repository === 'object' ? repository.url : repository
  const url = written
    ?.replace(/^(?:github:)?(?=[\w.-]+\/[\w.-]+$)/, 'https://github.com/')
    .replace(/^git\+/, '')
    .replace(/^(?:ssh:\/\/)?git@([^:/]+)(?::\d+\/|[:/])/, 'https://$1/')
  if (url === undefined || !/^https?:/.test(url) || !URL.canParse(url)) return undefined
  // The origin has no user name or password, which must not be published.
  const { origin, pathname } = new URL(url)
  return origin + pathname.replace(/(\.git)?\/*$/, '')
}

const codeOrLink = /^```[^]*?^```|`[^`\n]*`|(?<=\]\()(?!#|\w+:)([^)\s]+)/gm

/** Rewrites the relative addresses of a page in the repository's root, in the form that GitHub and GitLab serve. */
export const withAbsoluteLinks = (markdown: string, repository: string, revision: string): string =>
  markdown.replaceAll(codeOrLink, (code, path?: string) => {
    if (path === undefined) return code
    const view = /\.(gif|png|svg)$/.test(path) ? 'raw' : 'blob'
    return `${repository}/${view}/${revision}/${path}`
  })
