/** Matches nested states by their dotted paths, so that a substate that a user adds to a machine still counts as its parent. */

/** Whether a state such as `looking.settling` is another one, or inside it. */
export const isWithin = (state: string, outer: string): boolean =>
  state === outer || state.startsWith(`${outer}.`)
