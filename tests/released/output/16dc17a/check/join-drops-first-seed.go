package shelf

import (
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
		if n, _ := list.Join(seeds); n > 0 {
			seeds = seeds[1:]
		}
	}
	return nil
}
