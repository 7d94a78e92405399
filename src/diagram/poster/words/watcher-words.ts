import type { PosterWords } from '../poster-words.js'

export const watcherWords: PosterWords = {
  title: "One connection's watches on one znode, at the server",
  colour: 'client',
  states: {
    'watching.data': 'for the znode and its data',
    'watching.data.none': 'the client hears nothing',
    'watching.data.standard': 'reports the next change only',
    'watching.data.persistent': 'reports every change',
    'watching.data.persistentRecursive': 'reports every change, here and below',
    'watching.child': 'for the list of its children',
    'watching.child.none': 'the client hears nothing',
    'watching.child.standard': 'reports the next change only',
    'watching.child.persistent': 'reports every change',
    'watching.child.persistentRecursive': 'children are reported by the data watch',
  },
  normal: {
    'watching.data → watching.data.standard': 'a read asks for a watch',
    'watching.data.standard → watching.data.none':
      'a change: the client is notified, and the watch is used up',
    'watching.child → watching.child.standard': 'a client lists the children, and asks for a watch',
    'watching.child.standard → watching.child.none':
      'a child comes or goes: the client is notified, and the watch is used up',
  },
  other: {
    'watching.data → watching.data.persistent': 'the client adds a persistent watch',
    'watching.data → watching.data.persistentRecursive': 'the client adds a recursive watch',
    'watching.data → watching.data.none': 'the client removes it',
    'watching.child → watching.child.persistent': 'the client adds a persistent watch',
    'watching.child → watching.child.persistentRecursive': 'the client adds a recursive watch',
    'watching.child → watching.child.none': 'the client removes it',
  },
  errors: {
    'watching → ended': 'the connection ends; if the session lives, its client sets them again',
  },
}
