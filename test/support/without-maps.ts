/**
 * Preloaded when a whole set of tests runs, also into their threads and forks. ava turns source maps on, and reading them takes a
 * third of each start. A file that is named has them.
 */
process.setSourceMapsEnabled(false)
