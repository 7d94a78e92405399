/** A step of the build: writes the index of the spec for `zoospec explain`, and the source of the site's page on traceability. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { indexSpec } from '../traceability/index-spec.js'
import { readCheckout } from '../traceability/read-checkout.js'
import { explained } from '../traceability/reasons.js'
import { traceRules } from '../traceability/rule-forms.js'
import { traceabilityPage } from '../traceability/traceability-page.js'
import { root } from '../checkout.js'

const files = readCheckout(root.replace(/[\\/]$/, ''))
const traced = traceRules(files)
const index = JSON.stringify(indexSpec(files, traced, explained()))
writeFileSync(join(root, 'dist/spec-index.json'), index)
// The package has only this copy.
writeFileSync(join(root, 'dist/spec-index.json.gz'), gzipSync(index))
writeFileSync(join(root, 'dist/traceability.md'), traceabilityPage(traced, explained()))
