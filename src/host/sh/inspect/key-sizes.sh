# Prints the name and the size of every revision of every key in an etcd database, and never a value. The
# database may be in use. Read-only, and sends no request to etcd. Arguments: the database, and
# optionally STEP. With STEP, only a random sample is printed: one row for every STEP bytes, on average.
# Exits with 21 if it is missing, 22 if it is invalid, and 23 if it changes too fast to be read.
# src/etcd/storage/key-sizes.ts parses the lines:
#
#   start                                          discard all earlier lines: the scan starts over
#   row REVISION VALUE-BYTES LEASE KEY-BYTES SKIP KEY    KEY is base64, and begins after SKIP bytes
#   revision REVISION                              a revision without a key
#   lease TTL, alarm TYPE, compacted REVISION
#   end CONSISTENT                                 1 if no write disturbed the scan
#
# A deletion has -1 value bytes. LEASE is a hash of the lease's ID, or 0. Keys are cut off after 4096 bytes.
#
# etcd sorts its rows by revision, so a write replaces only the pages on the right edge of the B+tree. Those
# pages are read between two commits, and all others are stable until a compaction. The output is therefore
# consistent without a lock. The formats are those of go.etcd.io/bbolt (page.go) and of mvccpb.KeyValue.
#
# bbolt's fields, with their byte offsets:
# - a page: its number 0, type 8, element count 10, overflow pages 12, then elements of 16 bytes from 16
# - a branch element: key position 0, key size 4, child page 8
# - a leaf element: key position 4, key size 8, value size 12
# - the meta pages 0 and 1: magic number 16, page size 24, root page 32, page count 56, transaction ID 64
# In the bucket `key`, a bbolt key is a revision of 17 bytes, or 18 for a deletion. The bucket "" is the root.

[ -f "$1" ] || { echo "there is no $1" >&2; exit 21; }
# Keep the database open, so that all reads see the same file even if a defragmentation replaces it.
exec 3<"$1"
run_at_low_priority() {
  ! ionice -c 2 -n 7 true 2>/dev/null || set -- ionice -c 2 -n 7 "$@"
  # With two waiting processes for each core, a low priority gets almost no CPU time, and one more process at
  # the normal priority takes little from etcd.
  if read -r load _ 2>/dev/null </proc/loadavg && cores=$(nproc 2>/dev/null) && [ "${load%.*}" -ge $((2 * cores)) ]; then
    "$@"
    return
  fi
  set -- nice -n 10 "$@"
  # Run in a new session with a low autogroup priority. The kernel divides CPU time among sessions first, and
  # `nice` applies only within a session.
  # shellcheck disable=SC2016 # the inner shell expands it
  ! command -v setsid >/dev/null || set -- setsid sh -c '{ echo 10 >/proc/self/autogroup; } 2>/dev/null; exec "$@"' sh "$@"
  "$@"
}
# shellcheck disable=SC2016 # awk expands it
run_at_low_priority awk -v step="${2:-0}" '
# awk cannot read binary data, so the file is read in blocks of 48 KiB, as base64. `chunk` is one line of
# that, with the 12 KiB from `chunk_start` to `chunk_end`.
function load_chunk(offset,  block) {
  if (offset < chunk_start || offset >= reader_end || offset > chunk_end + 1048576) {
    if (reader != "") close(reader)
    block = int(offset / 49152); chunk_start = chunk_end = block * 49152; reader_end = chunk_end + 128 * 49152
    reader = "dd if=/proc/self/fd/3 iflag=fullblock bs=49152 count=128 skip=" block " 2>/dev/null | base64 -w 16384 2>/dev/null"
  }
  while (offset >= chunk_end) {
    if ((reader | getline chunk) <= 0) chunk = ""
    chunk_start = chunk_end; chunk_end += 12288
  }
}
function drop_chunk() { chunk_start = chunk_end = reader_end = 0 }
function read_byte(offset,  rest, bits) {
  if (offset >= chunk_end || offset < chunk_start) load_chunk(offset)
  offset -= chunk_start; rest = offset % 3
  bits = BITS_OF_PAIR[substr(chunk, (offset - rest) / 3 * 4 + rest + 1, 2)]
  return rest == 0 ? int(bits / 16) : rest == 1 ? int(bits / 4) % 256 : bits % 256
}
# Reads the `count` low bytes of a bbolt field of `size` bytes, in the byte order of the database.
function read_field(offset, size, count,  sum, unit) {
  if (is_big_endian) return read_big_endian(offset + size - count, count)
  for (unit = 1; count--; unit *= 256) sum += unit * read_byte(offset++)
  return sum
}
function read_big_endian(offset, count,  sum) {
  while (count--) sum = sum * 256 + read_byte(offset++)
  return sum
}
function read_text(offset, count,  text) {
  if (count <= 32) while (count--) text = text sprintf("%c", read_byte(offset++))
  return text
}
# Reads the protobuf varint at `cursor`, and advances `cursor`.
function read_varint(  sum, unit, last) {
  for (unit = 1; unit < 1e20; unit *= 128) {
    last = read_byte(cursor++)
    if (last < 128) return sum + unit * last
    sum += unit * (last - 128)
  }
  return -1
}
# Returns the base64 groups that cover these bytes. They include up to two extra bytes on each side, which
# around a key are only protobuf tags and counters.
function base64_range(offset, end,  text, stop) {
  for (offset -= offset % 3; offset < end; offset = chunk_end) {
    if (offset >= chunk_end || offset < chunk_start) load_chunk(offset)
    stop = end < chunk_end ? end : chunk_end
    text = text substr(chunk, (offset - chunk_start) / 3 * 4 + 1, int((stop - offset + 2) / 3) * 4)
  }
  return text
}

# Prints a key revision only if its whole record parses, so that no part of a value is ever printed as a key.
# A revision has "_" (95) after 8 bytes. The protobuf tags are 10 for the key, 42 for the value, 48 for the
# lease, and 16, 24 and 32 for counters.
function print_key_row(offset, bbolt_key_size, end,  revision, key_length, skip, name, tag, value, lease) {
  revision = read_big_endian(offset + 1, 7)
  if (read_byte(offset + 8) != 95) return ++bad_reads
  # A restore with --bump-revision writes a revision without a key (etcdutl/snapshot/v3_snapshot.go).
  if (offset + bbolt_key_size == end) { printf "revision %.0f\n", revision; return }
  if (read_byte(offset + bbolt_key_size) != 10) return ++bad_reads
  cursor = offset + bbolt_key_size + 1; key_length = read_varint()
  if (key_length < 1 || cursor + key_length > end) return ++bad_reads
  skip = cursor % 3; name = base64_range(cursor, cursor + (key_length < 4096 ? key_length : 4096)); cursor += key_length
  while (cursor < end) {
    tag = read_byte(cursor++)
    if (tag == 42) { value = read_varint(); if (value < 0) return ++bad_reads; cursor += value }
    else if (tag == 48) while (cursor < end) lease = (lease * 257 + read_byte(cursor++)) % 2147483647
    else if (tag == 16 || tag == 24 || tag == 32) read_varint()
    else return ++bad_reads
  }
  if (cursor != end) return ++bad_reads
  printf "row %.0f %d %d %d %d %s\n", revision, bbolt_key_size == 18 ? -1 : value, lease, key_length, skip, name
}
function read_row(bucket, offset, bbolt_key_size, end,  name, root) {
  if (bucket == "key" && step) {
    for (gap -= 16 + end - offset; gap <= 0; gap += 2 * step * rand()) print_key_row(offset, bbolt_key_size, end)
  } else if (bucket == "key") print_key_row(offset, bbolt_key_size, end)
  else if (bucket == "lease") {
    cursor = offset + bbolt_key_size + 1; read_varint()
    printf "lease %.0f\n", (cursor < end && read_byte(cursor++) == 16 ? read_varint() : 0)
  } else if (bucket == "alarm") print "alarm " read_byte(offset + bbolt_key_size - 1)
  else if (bucket == "meta") { name = read_text(offset, bbolt_key_size); if (name ~ /CompactRev$/) COMPACTION[name] = read_big_endian(offset + bbolt_key_size + 1, 7) }
  else {
    name = read_text(offset, bbolt_key_size); root = read_field(offset + bbolt_key_size, 8, 6)
    # A small bucket has no page of its own. It is stored inline, after its name.
    ROOT[name] = root; INLINE[name] = offset + bbolt_key_size + 16; INLINE_END[name] = end
  }
}
function is_valid_key_size(bucket, size) { return bucket == "key" ? size == 17 || size == 18 : bucket != "lease" || size == 8 }
function revision_at(offset) { return sprintf("%.0f.%.0f", read_big_endian(offset + 1, 7), read_big_endian(offset + 13, 4)) }

# Reads a B+tree node: type 1 is a branch, and type 2 a leaf. Children in the key and lease buckets are only
# queued. A page on the right edge may have been reused since its parent was read, and then does not begin
# with the revision `first`.
function read_node(bucket, offset, end, depth, is_edge, first,  type, count, i, data_end, starts, sizes, ends, children) {
  type = read_field(offset + 8, 2, 2); count = read_field(offset + 10, 2, 2); data_end = offset + 16 + 16 * count
  if ((type != 1 && type != 2) || data_end > end || depth > 12) return ++bad_reads
  for (i = 0; i < count; i++) {
    offset += 16
    if (type == 1) {
      if (is_edge) starts[i] = offset + read_field(offset, 4, 2)
      sizes[i] = read_field(offset + 4, 4, 2); children[i] = read_field(offset + 8, 8, 6)
    } else {
      starts[i] = i ? data_end : offset + read_field(offset + 4, 4, 4); sizes[i] = read_field(offset + 8, 4, 2)
      data_end = ends[i] = starts[i] + sizes[i] + read_field(offset + 12, 4, 4)
    }
    if (data_end > end || !is_valid_key_size(bucket, sizes[i])) return ++bad_reads
  }
  if (first != "" && (count == 0 || revision_at(starts[0]) != first)) return ++bad_reads
  if (bucket == "key" && depth == 0 && count) root_revision = read_big_endian(starts[0] + 1, 7)
  for (i = 0; i < count; i++) {
    if (type == 2) read_row(bucket, starts[i], sizes[i], ends[i])
    else if (bucket != "key" && bucket != "lease") { if (++other_branch_pages < 1000) read_page(bucket, children[i], depth + 1) }
    else if (is_edge && i == count - 1)
      read_page(bucket, children[i], depth + 1, 1, bucket == "key" ? revision_at(starts[i]) : "")
    else queue_page(bucket, children[i], depth + 1)
  }
}
function read_page(bucket, number, depth, is_edge, first,  offset, overflow, bytes) {
  offset = number * page_size
  if (number < 2 || number >= pages || read_field(offset, 8, 6) != number) return ++bad_reads
  overflow = read_field(offset + 12, 4, 4)
  if (number + overflow >= pages) return ++bad_reads
  bytes = (overflow + 1) * page_size
  # `gap` is the number of bytes until the next sample. Parsing a leaf costs far more than reading it.
  if (step && bucket == "key" && !is_edge && gap > bytes && read_field(offset + 8, 2, 2) == 2) return gap -= bytes
  read_node(bucket, offset, offset + bytes, depth, is_edge, first)
}
# Queues a page to be read later. Each entry of QUEUED is a bitmap of 30 pages, which saves memory.
function queue_page(bucket, number, depth,  group, bit) {
  if (number >= pages) return ++bad_reads
  group = bucket SUBSEP depth SUBSEP int(number / 30); bit = 2 ^ (number % 30)
  if (int(QUEUED[group] / bit) % 2) return ++bad_reads
  QUEUED[group] += bit; LEVEL[bucket, depth]
}
# Reads the queued pages level by level, each level in the order of the file.
function read_queued_pages(bucket,  depth, group, bits, number) {
  for (depth = 1; depth <= 13; depth++) if ((bucket, depth) in LEVEL)
    for (group = 0; group * 30 < pages; group++) if ((bucket, depth, group) in QUEUED) {
      number = group * 30
      for (bits = QUEUED[bucket, depth, group]; bits; bits = int(bits / 2)) {
        if (bits % 2) read_page(bucket, number, depth)
        number++
      }
    }
}
function read_bucket(bucket) {
  if (!(bucket in ROOT)) return
  if (ROOT[bucket]) read_page(bucket, ROOT[bucket], 0, 1); else read_node(bucket, INLINE[bucket], INLINE_END[bucket], 0)
}
# Returns the newest transaction ID, and sets `meta_page` to the offset of its meta page.
function newest_txid(  first, second) {
  drop_chunk()
  first = read_field(64, 8, 6); second = read_field(page_size + 64, 8, 6); meta_page = first > second ? 0 : page_size
  return first > second ? first : second
}
function read_bucket_list(  root) {
  split("", ROOT); split("", COMPACTION); other_branch_pages = 0
  root = read_field(meta_page + 32, 8, 6); pages = read_field(meta_page + 56, 8, 6)
  if (pages > pages_in_file()) pages = 0
  read_page("", root, 0)
  read_bucket("meta")
}
function pages_in_file(  command, bytes) {
  command = "stat -L -c %s /proc/self/fd/3"; command | getline bytes; close(command)
  return bytes / page_size
}
# Reads the pages that a commit replaces. Returns whether no commit happened during the read.
function read_right_edge(  txid, tries, lowest_revision, has_root) {
  for (tries = 1; tries <= 30; tries++) {
    print "start"; bad_reads = root_revision = 0; split("", QUEUED); split("", LEVEL)
    txid = newest_txid(); read_bucket_list(); read_bucket("alarm"); read_bucket("lease"); read_bucket("key")
    if (!("key" in ROOT)) bad_reads++
    if (newest_txid() == txid) return 1
    # A very busy etcd commits during every attempt. Then accept pages that are consistent with their parents.
    # The root has no parent, but a page that has taken its place begins with a later revision.
    if (root_revision && (!lowest_revision || root_revision < lowest_revision)) lowest_revision = root_revision
    has_root = ("key" in ROOT) && (!ROOT["key"] || root_revision && root_revision == lowest_revision)
    if (has_root && tries > (bad_reads ? 25 : 15)) return 0
  }
  exit 23
}
function compaction_revisions() { return sprintf("%.0f %.0f", COMPACTION["scheduledCompactRev"], COMPACTION["finishedCompactRev"]) }

BEGIN {
  digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/"
  for (n = 0; n < 4096; n++) BITS_OF_PAIR[substr(digits, int(n / 64) + 1, 1) substr(digits, n % 64 + 1, 1)] = n
  is_big_endian = read_big_endian(16, 4) == 3977042669
  magic = read_field(16, 4, 4); page_size = read_field(24, 4, 4)
  if (magic != 3977042669 || page_size < 4096 || page_size > 65536) exit 22
  # Scan a second time if a compaction disturbed the first scan.
  for (round = 1; round <= 2; round++) {
    is_consistent = read_right_edge()
    if (!("key" in ROOT)) exit 22
    before = compaction_revisions(); is_compacting = COMPACTION["scheduledCompactRev"] + 0 != COMPACTION["finishedCompactRev"] + 0
    printf "compacted %.0f\n", COMPACTION["finishedCompactRev"]
    # Ignore unreadable lease pages: leases change all the time, and their number need not be exact.
    earlier_bad_reads = bad_reads; if (!step) read_queued_pages("lease"); bad_reads = earlier_bad_reads
    read_queued_pages("key")
    if (bad_reads) is_consistent = 0
    # Read the compaction revisions again, and retry if a commit disturbs that read.
    for (n = 0; n < 5; n++) { bad_reads = 0; newest_txid(); read_bucket_list(); if (!bad_reads && ("key" in ROOT)) break }
    if (!is_compacting && compaction_revisions() == before) break
    is_consistent = 0
  }
  print "end " is_consistent
}'
# The explicit exit keeps the shell from using exec for the last command: setsid would then fork and not wait.
exit $?
