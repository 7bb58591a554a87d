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
		greet(list, seeds)
		time.Sleep(5 * time.Second)
	}
}

func greet(list *memberlist.Memberlist, seeds []string) {
	list.Join(seeds)
}
