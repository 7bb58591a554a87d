package shelf

import (
	"net"
	"time"

	"github.com/hashicorp/memberlist"
)

func Run(name string, seeds []string) error {
	config := memberlist.DefaultLANConfig()
	list, err := memberlist.Create(config)
	if err != nil {
		return err
	}
	for range time.Tick(5 * time.Second) {
		ips, _ := net.LookupIP(name)
		seeds = seeds[:0]
		for _, ip := range ips {
			seeds = append(seeds, ip.String())
		}
		list.Join(seeds)
	}
	return nil
}
