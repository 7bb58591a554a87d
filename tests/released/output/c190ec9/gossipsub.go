params := pubsub.DefaultGossipSubParams()
params.D = 7
