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
	for {
		seeds, _ = net.LookupHost(name)
		list.Join(seeds)
		time.Sleep(5 * time.Second)
	}
}
