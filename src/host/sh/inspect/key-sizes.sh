# Prints the name and the size of every revision of every key in an etcd database, and never a value. The
# database may be in use. Read-only, and sends no request to etcd. Argument: the database.
# etcd/storage/key-sizes.ts reads the lines:
#
#   start                                          forget all lines so far: the reading begins again
#   row REVISION VALUE-BYTES LEASE KEY-BYTES SKIP KEY    KEY is base64, and begins after SKIP bytes
#   revision REVISION                              a revision without a key
#   lease TTL, alarm TYPE, compacted REVISION
#   end STEADY                                     1 if nothing changed under the reading
#
# A deletion has -1 value bytes. LEASE is a hash of the lease's ID, or 0. Keys are cut off after 4096 bytes.
#
# etcd sorts its rows by revision, so a write replaces only the pages on the right edge of the B+tree. Those
# pages are read between two commits, and all others are stable until a compaction. The output is therefore
# consistent without a lock. The formats are those of go.etcd.io/bbolt (page.go) and of mvccpb.KeyValue.

[ -f "$1" ] || { echo "there is no $1" >&2; exit 21; }
# Keep the database open, so that all reads see the same file even if a defragmentation replaces it.
exec 3<"$1"
gently() {
  set -- nice -n 10 "$@"
  ! ionice -c 2 -n 7 true 2>/dev/null || set -- ionice -c 2 -n 7 "$@"
  # Run in a new session with a low autogroup priority. The kernel divides CPU time among sessions first, and
  # `nice` applies only within a session.
  # shellcheck disable=SC2016 # the inner shell expands it
  ! command -v setsid >/dev/null || set -- setsid sh -c '{ echo 10 >/proc/self/autogroup; } 2>/dev/null; exec "$@"' sh "$@"
  "$@"
}
# shellcheck disable=SC2016 # awk expands it
gently awk '
# awk cannot read binary data, so the file is read as base64. `line` has the bytes from `from` to `to`.
function fetch(at,  block) {
  if (at < from || at >= limit || at > to + 1048576) {
    if (source != "") close(source)
    block = int(at / 49152); from = to = block * 49152; limit = to + 128 * 49152
    source = "dd if=/proc/self/fd/3 iflag=fullblock bs=49152 count=128 skip=" block " 2>/dev/null | base64 -w 16384 2>/dev/null"
  }
  while (at >= to) {
    if ((source | getline line) <= 0) line = ""
    from = to; to += 12288
  }
}
function forget() { from = to = limit = 0 }
function byte(at,  rest, bits) {
  if (at >= to || at < from) fetch(at)
  at -= from; rest = at % 3
  bits = PAIR[substr(line, (at - rest) / 3 * 4 + rest + 1, 2)]
  return rest == 0 ? int(bits / 16) : rest == 1 ? int(bits / 4) % 256 : bits % 256
}
# Reads the `count` low bytes of a bbolt field of `size` bytes, in the byte order of the database.
function field(at, size, count,  sum, unit) {
  if (is_big_endian) return big(at + size - count, count)
  for (unit = 1; count--; unit *= 256) sum += unit * byte(at++)
  return sum
}
function big(at, count,  sum) {
  while (count--) sum = sum * 256 + byte(at++)
  return sum
}
function word(at, count,  text) {
  if (count <= 32) while (count--) text = text sprintf("%c", byte(at++))
  return text
}
# Reads the protobuf varint at `cursor`, and advances `cursor`.
function varint(  sum, unit, last) {
  for (unit = 1; unit < 1e20; unit *= 128) {
    last = byte(cursor++)
    if (last < 128) return sum + unit * last
    sum += unit * (last - 128)
  }
  return -1
}
# Returns the base64 groups that cover these bytes. They include up to two extra bytes on each side, which
# around a key are only protobuf tags and counters.
function coded(at, end,  text, stop) {
  for (at -= at % 3; at < end; at = to) {
    if (at >= to || at < from) fetch(at)
    stop = end < to ? end : to
    text = text substr(line, (at - from) / 3 * 4 + 1, int((stop - at + 2) / 3) * 4)
  }
  return text
}

# Prints a key revision only if its whole record parses, so that no part of a value is ever printed as a key.
function key_row(at, size, end,  revision, named, skip, name, tag, value, lease) {
  revision = big(at + 1, 7)
  if (byte(at + 8) != 95) return ++lost
  # Accept a revision without a key, which a restore with --bump-revision writes
  # (etcdutl/snapshot/v3_snapshot.go).
  if (at + size == end) { printf "revision %.0f\n", revision; return }
  if (byte(at + size) != 10) return ++lost
  cursor = at + size + 1; named = varint()
  if (named < 1 || cursor + named > end) return ++lost
  skip = cursor % 3; name = coded(cursor, cursor + (named < 4096 ? named : 4096)); cursor += named
  while (cursor < end) {
    tag = byte(cursor++)
    if (tag == 42) { value = varint(); if (value < 0) return ++lost; cursor += value }
    else if (tag == 48) while (cursor < end) lease = (lease * 257 + byte(cursor++)) % 2147483647
    else if (tag == 16 || tag == 24 || tag == 32) varint()
    else return ++lost
  }
  if (cursor != end) return ++lost
  printf "row %.0f %d %d %d %d %s\n", revision, size == 18 ? -1 : value, lease, named, skip, name
}
function row(bucket, at, size, end,  name, root) {
  if (bucket == "key") key_row(at, size, end)
  else if (bucket == "lease") {
    cursor = at + size + 1; varint()
    printf "lease %.0f\n", (cursor < end && byte(cursor++) == 16 ? varint() : 0)
  } else if (bucket == "alarm") print "alarm " byte(at + size - 1)
  else if (bucket == "meta") { name = word(at, size); if (name ~ /CompactRev$/) META[name] = big(at + size + 1, 7) }
  else {
    name = word(at, size); root = field(at + size, 8, 6)
    # A small bucket has no page of its own. It is stored inline, after its name.
    ROOT[name] = root; INLINE[name] = at + size + 16; INLINE_END[name] = end
  }
}
function fits(bucket, size) { return bucket == "key" ? size == 17 || size == 18 : bucket != "lease" || size == 8 }
function revision_at(at) { return sprintf("%.0f.%.0f", big(at + 1, 7), big(at + 13, 4)) }

# Reads a B+tree node. Children in the key and lease buckets are only marked, for `sweep`. A page on the right
# edge may have been reused since its parent was read, and then does not begin with the revision `first`.
function node(bucket, at, end, depth, is_edge, first,  type, count, i, place, starts, sizes, ends, children) {
  type = field(at + 8, 2, 2); count = field(at + 10, 2, 2); place = at + 16 + 16 * count
  if ((type != 1 && type != 2) || place > end || depth > 12) return ++lost
  for (i = 0; i < count; i++) {
    at += 16
    if (type == 1) {
      if (is_edge) starts[i] = at + field(at, 4, 2)
      sizes[i] = field(at + 4, 4, 2); children[i] = field(at + 8, 8, 6)
    } else {
      starts[i] = i ? place : at + field(at + 4, 4, 4); sizes[i] = field(at + 8, 4, 2)
      place = ends[i] = starts[i] + sizes[i] + field(at + 12, 4, 4)
    }
    if (place > end || !fits(bucket, sizes[i])) return ++lost
  }
  if (first != "" && (count == 0 || revision_at(starts[0]) != first)) return ++lost
  for (i = 0; i < count; i++) {
    if (type == 2) row(bucket, starts[i], sizes[i], ends[i])
    else if (bucket != "key" && bucket != "lease") { if (++small < 1000) page(bucket, children[i], depth + 1) }
    else if (is_edge && i == count - 1)
      page(bucket, children[i], depth + 1, 1, bucket == "key" ? revision_at(starts[i]) : "")
    else mark(bucket, children[i], depth + 1)
  }
}
function page(bucket, number, depth, is_edge, first,  at, more) {
  at = number * page_size
  if (number < 2 || number >= pages || field(at, 8, 6) != number) return ++lost
  more = field(at + 12, 4, 4)
  if (number + more >= pages) return ++lost
  node(bucket, at, at + (more + 1) * page_size, depth, is_edge, first)
}
# Marks a page to be read later. Each entry of WANTED is a bitmap of 30 pages, which saves memory.
function mark(bucket, number, depth,  group, bit) {
  if (number >= pages) return ++lost
  group = bucket SUBSEP depth SUBSEP int(number / 30); bit = 2 ^ (number % 30)
  if (int(WANTED[group] / bit) % 2) return ++lost
  WANTED[group] += bit; LEVEL[bucket, depth]
}
# Reads the marked pages level by level, each level in the order of the file.
function sweep(bucket,  depth, group, bits, number) {
  for (depth = 1; depth <= 13; depth++) if ((bucket, depth) in LEVEL)
    for (group = 0; group * 30 < pages; group++) if ((bucket, depth, group) in WANTED) {
      number = group * 30
      for (bits = WANTED[bucket, depth, group]; bits; bits = int(bits / 2)) {
        if (bits % 2) page(bucket, number, depth)
        number++
      }
    }
}
function enter(bucket) {
  if (!(bucket in ROOT)) return
  if (ROOT[bucket]) page(bucket, ROOT[bucket], 0, 1); else node(bucket, INLINE[bucket], INLINE_END[bucket], 0)
}
# Returns the newest transaction ID, and sets `header` to the offset of its meta page.
function newest(  first, second) {
  forget()
  first = field(64, 8, 6); second = field(page_size + 64, 8, 6); header = first > second ? 0 : page_size
  return first > second ? first : second
}
function buckets(  root) {
  split("", ROOT); split("", META); small = 0
  root = field(header + 32, 8, 6); pages = field(header + 56, 8, 6)
  if (pages > most_pages()) pages = 0
  page("", root, 0)
  enter("meta")
}
function most_pages(  command, bytes) {
  command = "stat -L -c %s /proc/self/fd/3"; command | getline bytes; close(command)
  return bytes / page_size
}
# Reads the pages that a commit replaces. Returns whether no commit happened during the read.
function edge(  commit, tries) {
  for (tries = 1; tries <= 30; tries++) {
    print "start"; lost = 0; split("", WANTED); split("", LEVEL)
    commit = newest(); buckets(); enter("alarm"); enter("lease"); enter("key")
    if (!("key" in ROOT)) lost++
    if (newest() == commit) return 1
    # A very busy etcd commits during every attempt. Then accept pages that are consistent with their parents.
    if (tries > 15 && !lost) break
  }
  return 0
}
function compaction() { return sprintf("%.0f %.0f", META["scheduledCompactRev"], META["finishedCompactRev"]) }

BEGIN {
  digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/"
  for (n = 0; n < 4096; n++) PAIR[substr(digits, int(n / 64) + 1, 1) substr(digits, n % 64 + 1, 1)] = n
  is_big_endian = big(16, 4) == 3977042669
  magic = field(16, 4, 4); page_size = field(24, 4, 4)
  if (magic != 3977042669 || page_size < 4096 || page_size > 65536) exit 22
  for (round = 1; round <= 2; round++) {
    steady = edge()
    if (!("key" in ROOT)) exit 22
    before = compaction(); is_compacting = META["scheduledCompactRev"] + 0 != META["finishedCompactRev"] + 0
    printf "compacted %.0f\n", META["finishedCompactRev"]
    # Ignore unreadable lease pages: leases change all the time, and their number need not be exact.
    n = lost; sweep("lease"); lost = n
    sweep("key")
    if (lost) steady = 0
    for (n = 0; n < 5; n++) { lost = 0; newest(); buckets(); if (!lost && ("key" in ROOT)) break }
    if (!is_compacting && compaction() == before) break
    steady = 0
  }
  print "end " steady
}'
# The explicit exit keeps the shell from using exec for the last command: setsid would then fork and not wait.
exit $?
