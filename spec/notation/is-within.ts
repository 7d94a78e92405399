/** Models ask about states in this way, so that the inner states which a variant adds count as their outer one. */

/** Whether a state such as `looking.settling` is another one, or inside it. */
export const isWithin = (state: string, outer: string): boolean =>
  state === outer || state.startsWith(`${outer}.`)
