/* The member organisations of an evidence log: one bank that keeps the log, and courts that cosign
 * it as witnesses. Each organisation describes itself in a JSON file without secrets:
 *
 * {"type":"guzheng/witnessed-member/v1", "organisation", "role", "suite", "url", "submission"}
 *
 * The bank adds "origin", "log", "receipt" and "http". A court adds "witness". The court that runs
 * the filing platform also adds "platform", "receipt" and "http".
 *
 * All members get a copy of one folder with genesis.json, policy and members.json (all
 * descriptions). */
#pragma once
#include "cli/operation/init_file_transaction.h"

#define INIT_MEMBER_TYPE "guzheng/witnessed-member/v1"

enum { INIT_MEMBERS_MAX = 16, INIT_NAME_MAX = 40 };

struct init_member_organisations {
    /* The member organisations' JSON descriptions: the bank, then the courts sorted by name. */
    json_t       *list;
    /* The bank's description, and that of the court that runs the platform (NULL if none does). */
    const json_t *bank, *platform;
    struct buf    policy, genesis;
};
void init_members_fini(struct init_member_organisations *m); /* Frees *m. Use with DEFER. */

/* Returns true for a valid organisation name: lower-case letters, digits, '.' and '-'. A chain's
 * name (init_is_valid_chain_name) may also contain '/'. */
bool init_is_organisation_name(const char *name);
bool init_is_valid_chain_name(const char *origin);

/* Builds the list of member organisations from their description files, given in any order. */
enum gz_err init_members_from_files(struct init_transaction *r, char **files, size_t n,
                                    struct init_member_organisations *out);
enum gz_err init_write_members_policy_and_genesis(struct init_transaction                *r,
                                                  const struct init_member_organisations *m,
                                                  const char                             *folder);
/* Reads the member organisations from the folder that init-chain wrote. Its files (members.json,
 * policy, genesis.json) must be consistent, and must contain this organisation's own description
 * unchanged. */
enum gz_err init_read_members_policy_and_genesis(struct init_transaction *r, const char *folder,
                                                 const json_t                     *own_description,
                                                 struct init_member_organisations *out);
/* Checks that the private keys in the folder match the public keys in this organisation's own
 * member description. */
enum gz_err init_members_check_private_keys(struct init_transaction *r,
                                            const json_t *own_description, const char *folder,
                                            const enum key_purpose *purposes, size_t n);
/* Prints the members, and the hashes of genesis.json and members.json for all members to
 * compare. */
void        init_members_print_with_hashes(const struct init_member_organisations *m);
