/**
 * A file's path for a message. The storage appends names with slashes, which every system accepts. If the operator began the path with
 * Windows' backslashes, the message continues with them. Never open the result: on other systems, a backslash is part of a name.
 */
export const formatPath = (path: string): string =>
  /^[^/]*\\/.test(path) ? path.replaceAll('/', '\\') : path
