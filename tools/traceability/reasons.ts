/**
 * The forms that a rule lacks, with reasons. A test fails if a form named here exists, or if a rule lacks a form that is not
 * named here.
 */
import { betweenServers } from './reasons/between-servers.js'
import { ofClients } from './reasons/clients.js'
import type { Reason } from './reasons/reason.js'
import { ofService } from './reasons/service.js'
import { withoutCase } from './reasons/without-case.js'
import { withoutTest } from './reasons/without-test.js'
import type { MissingFormReason } from './rule-forms.js'

const reasons: readonly Reason[] = [
  ...ofService,
  ...betweenServers,
  ...ofClients,
  ...withoutCase,
  ...withoutTest,
]

/** One entry for each rule and form. */
export function explained(all: readonly Reason[] = reasons): MissingFormReason[] {
  return all.flatMap(({ rules, forms, because }) =>
    rules.flatMap((rule) => forms.map((form) => ({ rule, form, because }))),
  )
}
