// The project's own lint rules. `.oxlintrc.json` switches them on.
import { allowedImports } from './allowed-imports.js'
import { commandImports } from './command-imports.js'
import { layersInOrder } from './layers.js'
import { noBufferAbort } from './no-buffer-abort.js'
import { noImportCircle } from './no-import-circle.js'
import { noLiteralSpread } from './no-literal-spread.js'
import { sansIo } from './sans-io.js'

export default {
  meta: { name: 'layering' },
  rules: {
    'allowed-imports': allowedImports,
    'command-imports': commandImports,
    'layers-in-order': layersInOrder,
    'no-buffer-abort': noBufferAbort,
    'no-import-circle': noImportCircle,
    'no-literal-spread': noLiteralSpread,
    'sans-io': sansIo,
  },
}
