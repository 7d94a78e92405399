/** The scripts of all pages: menus, marked transitions, enlarged drawings, sources in place, search. */
import { closeMenus } from './close-menus.js'
import { enlargeDrawings } from './enlarge-drawing.js'
import { markTransitions } from './mark-transitions.js'
import { openFlows } from './open-flows.js'
import { openPlaces } from './open-places.js'
import { search } from './search.js'
import { showSource } from './show-source.js'
import { skipToContent } from './skip-to-content.js'
import { startFilm } from './start-film.js'

markTransitions()
enlargeDrawings()
openFlows()
openPlaces()
search()
showSource()
skipToContent()
closeMenus()
startFilm()
