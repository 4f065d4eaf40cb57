# Makes systemd read all units again. It may not notice a new folder of drop-ins by itself.

systemctl daemon-reload
