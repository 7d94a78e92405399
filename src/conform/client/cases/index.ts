/** All test cases of `zoospec conform client`, in the order of the report. */
import type { ClientCase } from '../client-case.js'
import { defaultPrograms } from '../random/run-programs.js'
import { answerCases } from './answer-cases.js'
import { connectionCases } from './connection-cases.js'
import { optionalCases } from './optional-cases.js'
import { readOnlyCases } from './read-only-cases.js'
import { requestCases } from './request-cases.js'
import { securityCases } from './security-cases.js'
import { sessionCases } from './session-cases.js'
import { valueCases } from './value-cases.js'
import { watchCases } from './watch-cases.js'
import { setUpCases } from './set-up-cases.js'

export const allClientCases: readonly ClientCase[] = [
  ...connectionCases,
  ...sessionCases,
  ...requestCases,
  ...valueCases,
  ...watchCases,
  ...optionalCases,
  ...answerCases,
  ...readOnlyCases,
  ...securityCases,
  ...setUpCases,
  ...defaultPrograms,
]
