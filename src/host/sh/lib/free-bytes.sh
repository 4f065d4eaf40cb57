# `free_bytes DIRECTORY` prints the free bytes of the directory's file system. Fails if df prints no number.

free_bytes() {
  df -P -k -- "$1" | {
    read -r _ && read -r _ _ _ _free _ || _free=
    case $_free in '' | *[!0-9]*) echo "df does not tell the free space in $1" >&2; exit 1 ;; esac
    echo $((_free * 1024))
  }
}
