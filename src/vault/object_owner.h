/* The two machines of a pair own their originals together (see object_store.h for the owner). */
#pragma once

/* Call before a vault starts. This process then names itself as owner by the shared folder, and not
 * by its host and vault folder. "" keeps the latter. */
void object_store_share_ownership(const char *shared_folder);
