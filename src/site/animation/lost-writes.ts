/** Finds the committed writes that no server has in an animation frame, so that the page can cross them out. */
import type { Picture } from './picture.js'

/** The drawing shows only this many of the newest writes. */
const newest = 6

export const lostWrites = ({
  committed,
  servers,
}: Pick<Picture, 'committed' | 'servers'>): readonly string[] =>
  committed
    .slice(-newest)
    .filter((write) => servers.every(({ log }) => log.every((entry) => entry.write !== write)))
