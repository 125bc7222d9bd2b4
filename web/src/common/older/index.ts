// What older browsers lack (docs/dev/web.md, "Browsers"). Each entry imports this before all else.
import 'core-js/modules/es.array.at.js'
import 'core-js/modules/es.string.at-alternative.js'
import 'core-js/modules/es.string.replace-all.js'
import 'core-js/modules/es.typed-array.at.js'
import './basic'
