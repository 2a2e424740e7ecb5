"""Read what a document says through its look: colours, symbols, and things drawn over other things."""
