export default { on: { generate: (node, request) => node.reply(request, String(request.id)) } }
