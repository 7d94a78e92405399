/** The committed writes of a picture that no server has any more. */
import type { Picture } from './picture.js'

/** As many as the stage shows. */
const newest = 6

export const lostWrites = ({
  committed,
  servers,
}: Pick<Picture, 'committed' | 'servers'>): readonly string[] =>
  committed
    .slice(-newest)
    .filter((write) => servers.every(({ log }) => log.every((entry) => entry.write !== write)))
