/* Lets the two machines of an active/standby pair count as one owner of the evidence files in the
 * object store. Only the owner may delete objects (object_store.h). */
#pragma once

/* Makes both machines of an active/standby pair count as one owner of the object store, by deriving
 * the owner's name from their shared folder. With "" the name derives from this host and its local
 * folder. Call this before the encrypted file store starts. */
void object_store_share_ownership(const char *shared_folder);
/* Suppresses the alarm that another installation owns the stored objects, for a command that is
 * about to take over the ownership. Call this before the encrypted file store starts. */
void object_store_mute_alarm_about_other_owner(void);
