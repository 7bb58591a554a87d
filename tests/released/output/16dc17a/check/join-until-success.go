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
	for {
		if _, err := list.Join(seeds); err == nil {
			return nil
		}
		time.Sleep(5 * time.Second)
	}
}
