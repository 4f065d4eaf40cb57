# Makes systemd read all units again. It may not notice a new directory of drop-ins by itself.

systemctl daemon-reload
