/* A bank's log with courts as its witnesses, as its organisations agree on it. Each describes
 * itself in a file without secrets:
 *
 *     {"type":"guzheng/witnessed-member/v1", "organisation", "role", "suite", "url", "submission",
 *      of the bank: "origin", "log", "receipt", "http"; of a court: "witness";
 *      of the court that has the platform: "platform", "receipt", "http"}
 *
 * The shared folder has genesis.json, policy, and all descriptions as members.json. */
#pragma once
#include "cli/operation/init_run.h"

#define INIT_MEMBER_TYPE "guzheng/witnessed-member/v1"

enum { INIT_MEMBERS_MAX = 16, INIT_NAME_MAX = 40 };

struct init_members {
    json_t       *list;            /* the bank, then the courts by name */
    const json_t *bank, *platform; /* of the list; platform NULL: no court has one */
    struct buf    policy, genesis;
};
void init_members_fini(struct init_members *m); /* for DEFER */

/* As a genesis takes it: small letters, digits, '.' and '-'; an origin '/' too. */
bool init_is_name(const char *name);
bool init_is_origin(const char *origin);

/* From the descriptions, in whatever order. */
enum gz_err init_members_gather(struct init_run *r, char **files, size_t n,
                                struct init_members *out);
enum gz_err init_members_write(struct init_run *r, const struct init_members *m,
                               const char *folder);
/* From a shared folder whose three files agree, and which has the description own unchanged. */
enum gz_err init_members_read(struct init_run *r, const char *folder, const json_t *own,
                              struct init_members *out);
/* Are the private keys in this folder those that own describes? */
enum gz_err init_members_check_keys(struct init_run *r, const json_t *own, const char *folder,
                                    const enum key_purpose *purposes, size_t n);
/* Who is in it, and the two digests that all compare. */
void        init_members_print(const struct init_members *m);
