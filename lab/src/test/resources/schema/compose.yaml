services: {api: {image: app}}
