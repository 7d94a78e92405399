// The project's own lint rules. `.oxlintrc.json` switches them on.
import { allowedImports } from './allowed-imports.js'
import { layersInOrder } from './layers.js'
import { noImportCircle } from './no-import-circle.js'
import { sansIo } from './sans-io.js'

export default {
  meta: { name: 'layering' },
  rules: {
    'allowed-imports': allowedImports,
    'layers-in-order': layersInOrder,
    'no-import-circle': noImportCircle,
    'sans-io': sansIo,
  },
}
