"""Turn the stored pages and the editor's choices into drafts, documents and images."""
