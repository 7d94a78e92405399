/** How a client with a chroot translates paths. A chroot is a path other than `/`; without one it is the empty string. */

/** CLIENT-27, CLIENT-47, CLIENT-49: the path in a request. @param isPrefix whether the server appends a sequence number */
export function toServer(chroot: string, path: string, isPrefix = false): string {
  return path === '/' && chroot !== '' && !isPrefix ? chroot : chroot + path
}

/** CLIENT-48: the path in a result or an event, for a znode at or below the chroot. */
export function toApplication(chroot: string, path: string): string {
  return path === chroot ? '/' : path.slice(chroot.length)
}
