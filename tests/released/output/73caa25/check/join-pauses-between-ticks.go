package shelf

import (
	"context"
	"time"

	"github.com/hashicorp/memberlist"
)

func Run(ctx context.Context, seeds []string) error {
	config := memberlist.DefaultLANConfig()
	list, err := memberlist.Create(config)
	if err != nil {
		return err
	}
	for range time.Tick(5 * time.Second) {
		list.Join(seeds)
		<-time.After(time.Hour)
	}
	return nil
}
