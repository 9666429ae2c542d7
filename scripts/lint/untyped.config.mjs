/** For `npm run lint:quick`: every rule except those that need type information, which take most of ESLint's time. */
import tseslint from 'typescript-eslint'
import config from '../../eslint.config.js'

export default [...config, tseslint.configs.disableTypeChecked]
