/* guzheng robot: starts the robot process, or runs a subcommand to write, test or manage robot
 * scripts. */
#include <stdio.h>
#include <string.h>

#include "base/err.h"
#include "cli/commands.h"
#include "cli/robot/robot_commands.h"

static const struct robot_command {
    const char *name, *summary;
    int (*run)(int argc, char **argv);
} commands[] = {
    {"check", "核对流程文件：一次列出全部缺陷", robot_check_command},
    {"run", "按流程执行一遍，读取的内容按 JSON 输出", robot_run_command},
    {"dry-run", "同上，但在提交之前停止", robot_run_command},
    {"learn", "同 dry-run；页面名称不同的，经人工选择后写入词典", robot_run_command},
    {"record", "在浏览器中操作一遍，录制为流程", robot_record_command},
    {"collect", "发起机器人采集，获取指定合同的立案信息", robot_admin_command},
    {"tasks", "机器人的任务", robot_admin_command},
    {"stop", "停止一项任务", robot_admin_command},
    {"again", "从安全点重新开始一项任务", robot_admin_command},
    {"reply", "应答机器人的提问", robot_admin_command},
    {"account", "机器人在各系统的账号", robot_admin_command},
    {"permission", "法院网站的书面许可", robot_admin_command},
};

static int print_usage(FILE *out, int status)
{
    fputs("usage: guzheng robot --config FILE            机器人进程\n"
          "       guzheng robot COMMAND [OPTION…]      guzheng robot COMMAND --help\n",
          out);
    for (size_t i = 0; i < COUNT_OF(commands); i++)
        fprintf(out, "  %-10s %s\n", commands[i].name, commands[i].summary);
    return status;
}

int command_robot(int argc, char **argv)
{
    if (argc > 1 && strcmp(argv[1], "--help") == 0) {
        (void)print_usage(stdout, STATUS_OK);
        (void)putchar('\n');
        /* Also print the help of the robot process, which lists every setting. */
        return command_robot_process(argc, argv);
    }
    if (argc > 1 && strncmp(argv[1], "--config", strlen("--config")) == 0)
        return command_robot_process(argc, argv);
    for (size_t i = 0; argc > 1 && i < COUNT_OF(commands); i++)
        if (strcmp(argv[1], commands[i].name) == 0) return commands[i].run(argc - 1, argv + 1);
    if (argc > 1) fprintf(stderr, "guzheng robot: 命令或选项“%s”不存在\n", argv[1]);
    return print_usage(stderr, STATUS_USAGE);
}
