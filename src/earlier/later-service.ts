/** Compatibility shim for `zoospec/spec/service/later-service`: the service with Apache 3.9's watches under any settings. */
import {
  fireByMode,
  forgetByMode,
  noWatchesByMode,
  watchByMode,
  type WatchesByMode,
} from './watches-by-mode.js'
import { abstractService } from '../../spec/service/abstract-service.js'
import { standardSubmodels } from '../../spec/service/standard-service.js'
import type { Submodels } from '../../spec/service/submodels.js'

const submodels: Submodels<WatchesByMode> = {
  ...standardSubmodels,
  noWatches: noWatchesByMode,
  watch: (watches, connection, request, err, tree) =>
    watchByMode(watches, connection, request, err, (path) => tree.get(path)),
  fire: fireByMode,
  forget: forgetByMode,
}

/** The abstract ZooKeeper with a watch of each mode on a path (WATCHER-90, WATCHER-91). */
export const laterService = abstractService(submodels as Submodels<unknown>)
