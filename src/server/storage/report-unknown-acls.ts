/** Logs znodes whose ACL is missing, which only a super user can access (ACL-25). */
import type { Logger } from '../../base/platform/logger.js'
import type { DataTree } from '../../core/tree/data-tree.js'

/** To be called after replaying the log or synchronizing, since both may add ACLs. */
export function reportUnknownAcls({ withoutAcl }: DataTree, logger: Logger): void {
  if (withoutAcl.size === 0) return
  logger.error(
    { paths: [...withoutAcl] },
    `no ACL found for ${withoutAcl.size} znodes: only the super user can access them and set one (DigestAuthenticationProvider.superDigest)`,
  )
}
