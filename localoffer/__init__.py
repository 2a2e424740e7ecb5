"""The Local Offer: a directory of services and activities, with guides for families."""

from signpost import renamed

renamed.install()
