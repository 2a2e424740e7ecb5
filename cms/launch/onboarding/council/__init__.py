"""One form for what every council enters first."""
