import { lifeOn } from './life.js'

lifeOn({
  name: 'debian-13',
  marks: {
    'systemctl --version': /^systemd 257 /,
    'readlink -f /usr/bin/timeout /usr/bin/env /usr/bin/df': /^(\/usr\/bin\/coreutils\n){3}$/,
    // /dev/null cannot be synced, so only a program that ignores its paths succeeds.
    'for program in sync gnusync; do $program /dev/null 2>/dev/null; echo $?; done': /^0\n1\n$/,
    'sudo --version 2>&1': /^sudo-rs /,
    'cat /proc/mounts': / \/sys\/fs\/cgroup cgroup2 /,
  },
})
