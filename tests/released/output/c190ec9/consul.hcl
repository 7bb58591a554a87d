datacenter = "north"
server = false
reconnect_timeout = "8h"
gossip_lan {
  probe_interval = "2s"
  probe_timeout  = "1s"
  probe_intervall = "3s"
}
