/** The groups of `Map.groupBy` as a list, with a type which says that none is empty. */
export const groupBy = <Item>(items: Iterable<Item>, keyOf: (item: Item) => unknown): [Item, ...Item[]][] =>
  [...Map.groupBy(items, keyOf).values()] as [Item, ...Item[]][]
