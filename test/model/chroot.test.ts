/** `zoospec/client` translates paths as the spec's model of the chroot does. */
// runner: computes
import test from 'ava'
import { toApplication, toServer } from '../../spec/client/chroot-model.js'
import { absolute, relative } from '../../src/client/requests-of-api.js'

test('CLIENT-47, CLIENT-48: the client adds and removes its chroot as the model does', (t) => {
  // The names begin like each other, and repeat.
  const names = ['', '/a', '/ab']
  const paths = names.flatMap((one) => names.flatMap((two) => names.map((three) => one + two + three)))
  for (const chroot of paths)
    for (const path of paths.map((each) => each || '/')) {
      const sent = toServer(chroot, path)
      t.is(absolute(path, chroot, 'create'), sent)
      t.is(absolute(path, chroot, 'create', true), toServer(chroot, path, true))
      t.deepEqual([relative(sent, chroot), toApplication(chroot, sent)], [path, path])
    }
})
