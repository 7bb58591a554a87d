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
	ticker := time.NewTicker(5 * time.Second)
	for {
		select {
		case <-ticker.C:
			list.Join(seeds)
		case <-ctx.Done():
			return nil
		}
	}
}
