/** `ensembles.test.ts` with longer runs. */
// runner: computes

process.env['SIMULATED_ENSEMBLES'] ??= '35'
await import('./ensembles.test.js')
